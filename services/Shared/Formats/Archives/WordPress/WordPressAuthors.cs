using System.Net.Mail;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// The users of an export, and the co-authors and guests of plugins. A login or name that is a mail address is only
/// used to look the author up.
/// </summary>
internal sealed class WordPressAuthors
{
    /// <summary>Taxonomies in which Co-Authors Plus, PublishPress Authors and Byline keep a post's authors.</summary>
    public static readonly string[] Taxonomies = ["author", "byline"];

    /// <summary>Custom fields that hold the name of a guest.</summary>
    public static readonly string[] NameFields =
    [
        "guest_author",
        "guest-author",
        "sfly_guest_author_names",
        "largo_byline_text",
        "byline",
    ];

    // By login, slug, and Molongui's "user-3" or "guest-12".
    private readonly Dictionary<string, Author> byKey = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<Author> declared = [];

    // With the languages of their published posts.
    private readonly Dictionary<(string Key, string? Name), HashSet<string?>> used = [];
    private readonly List<WxrElement> namelessUsers = [];
    private bool keepsAllNames;

    /// <summary>Keeps names like “Admin” and “Anonymous”, for an export whose users are bylines.</summary>
    public void KeepAllNames()
    {
        keepsAllNames = true;
        foreach (var user in namelessUsers.ToList())
            Declare(user);
    }

    /// <summary>Reads a <c>wp:author</c>.</summary>
    public void Declare(WxrElement user)
    {
        if (user.Find("wp:author_login") is not { } login)
            return;
        var name = ChooseName(
            user.FindLine("wp:author_display_name"),
            PlainText.ToLine($"{user.FindLine("wp:author_first_name")} {user.FindLine("wp:author_last_name")}"),
            login
        );
        if (name is null)
            namelessUsers.Add(user);
        var id = user.FindNumber("wp:author_id");
        Add(new Author(name, IsMail(login) ? null : WordPressTerms.ToSlug(login), id), login, $"user-{id}");
    }

    /// <summary>Reads a guest author, which plugins store as a post.</summary>
    public void DeclareGuest(WxrItem guest)
    {
        var login = guest.FindValue("cap-user_login") ?? guest.Slug ?? "";
        var name = ChooseName(TitleText.Read(guest.FindValue("cap-display_name")), guest.Element.FindLine("title"));
        var author = new Author(name, IsMail(login) ? null : RemovePrefix(login), 0)
        {
            Biography = TitleText.Read(guest.FindValue("cap-description") ?? guest.Element.Find("content:encoded")),
            Website = WebAddress.ResolveToText(guest.FindValue("cap-website")),
        };
        Add(author, login, RemovePrefix(guest.Slug ?? login), $"guest-{guest.Id}");
    }

    /// <summary>Notes the authors of a post. A guest may be declared after it.</summary>
    public void Use(WxrItem post)
    {
        foreach (var reference in ListReferences(post))
        {
            used.TryAdd(reference, []);
            if (post.IsPublished)
                used[reference].Add(WordPressPosts.FindLanguage(post));
        }
    }

    public IReadOnlyList<string> ListNames(WxrItem post) =>
        [.. ListReferences(post).Select(reference => Resolve(reference).Name).OfType<string>().Distinct()];

    public List<ArchiveTerm> ListEntries(Uri home)
    {
        var inUse = used.Where(pair => pair.Value.Count > 0).ToLookup(pair => Resolve(pair.Key).Name);
        return
        [
            .. declared
                .Concat(used.Keys.Select(Resolve))
                .Where(author => author.Name is not null)
                .GroupBy(author => author.Name!)
                .Select(same =>
                {
                    var slugs = same.Select(author => author.Slug).OfType<string>().Where(slug => slug.Length > 0);
                    var paths = slugs.Select(slug => $"author/{ArchiveUrl.Encode(slug)}/").ToList();
                    var queries = same.Where(author => author.Id > 0).Select(author => $"?author={author.Id}");
                    var slug = slugs.FirstOrDefault() ?? WordPressTerms.ToSlug(same.Key);
                    return new ArchiveTerm
                    {
                        Id = "author/" + slug,
                        Kind = ArchiveTermKind.Author,
                        Name = same.Key,
                        Slug = slug,
                        Description = same.Select(author => author.Biography).FirstOrDefault(text => text is not null),
                        Website = same.Select(author => author.Website).FirstOrDefault(url => url is not null),
                        IsInUse = inUse.Contains(same.Key),
                        Languages = [.. inUse[same.Key].SelectMany(pair => pair.Value).Distinct()],
                        OldUrls = ArchiveUrl.ToPaths(home, paths.Concat(queries)),
                        OldFeedUrls = ArchiveUrl.ToPaths(home, paths.Select(path => path + "feed/")),
                    };
                }),
        ];
    }

    // The account that saved a post is its author only if no plugin names another.
    private static List<(string Key, string? Name)> ListReferences(WxrItem post)
    {
        List<(string Key, string? Name)> references =
        [
            .. post
                .Terms.Where(term => Taxonomies.Contains(term.Taxonomy))
                .Select(term => (RemovePrefix(term.Slug), (string?)term.Name)),
            .. post.ListValues("_molongui_author").Select(key => (key, (string?)null)),
        ];
        if (references.Count > 0)
            return references;
        if (
            TitleText.Read(post.FindValue(NameFields)) is { Length: <= 200 } name
            && name.Any(char.IsLetter)
            && !name.Contains('{')
            && name is not ("yes" or "no" or "true" or "false" or "on" or "off")
        )
            return [("", name)];
        return
        [
            .. post
                .Element.Children.Where(child => child.Name == "dc:creator")
                .Select(creator => (creator.Text.Trim(), TitleText.Read(creator.Text))),
        ];
    }

    private Author Resolve((string Key, string? Name) reference) =>
        byKey.GetValueOrDefault(reference.Key)
        ?? (reference.Key.Length > 0 ? byKey.GetValueOrDefault(reference.Name ?? "") : null)
        ?? new Author(ChooseName(reference.Name), WordPressTerms.ToSlug(reference.Key), 0);

    private void Add(Author author, params string[] keys)
    {
        declared.Add(author);
        foreach (var key in keys.Append(author.Slug ?? "").Where(key => key.Length > 0))
            byKey[key] = author;
    }

    private static string RemovePrefix(string slug) =>
        slug.StartsWith("cap-", StringComparison.Ordinal) ? slug[4..] : slug;

    private string? ChooseName(params string?[] names) =>
        names.FirstOrDefault(name =>
            name is not null && !IsMail(name) && (keepsAllNames || !FeedItemCleaner.NoAuthor().IsMatch(name))
        );

    private static bool IsMail(string text) => text.Contains('@') && MailAddress.TryCreate(text, out _);

    private sealed record Author(string? Name, string? Slug, long Id)
    {
        public string? Biography { get; init; }

        public string? Website { get; init; }
    }
}
