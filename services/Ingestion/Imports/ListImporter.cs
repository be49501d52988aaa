using System.Net;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Publication.Pages;
using Broadsheet.Publication.Redirects;
using Broadsheet.Publication.Terms;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Adds the sections, topics, authors, static pages and redirects that the site does not have yet.</summary>
internal sealed class ListImporter(
    TermImporter terms,
    PageImporter pages,
    PagePlacer placer,
    RedirectImporter redirects,
    MediaClient storage,
    IOptions<SiteOptions> site
)
{
    private const int PagesPerNote = 20;

    /// <summary>The kind of list that a term becomes here.</summary>
    public static ArchiveTermKind GetKind(ArchiveTerm term) => term.IsTopicOnly ? ArchiveTermKind.Tag : term.Kind;

    public async Task AddTermsAsync(
        ImportBatch batch,
        string? language,
        IReadOnlyDictionary<string, ImportMedium> media,
        CancellationToken cancellation
    )
    {
        await RedirectAsync([(batch.HomeUrls, "/")], cancellation);
        if (batch.Terms.Count == 0)
            return;
        var byKind = batch.Terms.ToLookup(GetKind);
        var authors = new List<ImportedAuthor>();
        foreach (var author in byKind[ArchiveTermKind.Author])
        {
            var photo = media.GetValueOrDefault(WebAddress.ResolveToText(author.PictureUrl) ?? "")?.Stored;
            authors.Add(new(author.Name, author.Description, Photo: await ReadPhotoAsync(photo, cancellation)));
        }
        await terms.AddMissingAsync(
            byKind[ArchiveTermKind.Category].Select(term => new ImportedSection(GetNames(term), term.Description)),
            byKind[ArchiveTermKind.Tag].Select(term => new ImportedTopic(term.Name, term.Description)),
            authors,
            cancellation
        );
        var lists = batch.Terms.Where(term => term.IsInUse).Select(term => (term.OldUrls, GetPath(term, language)));
        await RedirectAsync(lists, cancellation);
    }

    public async Task AddPagesAsync(
        IReadOnlyList<ImportPost> posts,
        ImportTally tally,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        if (posts.Count == 0)
            return;
        var requests = posts
            .Select(post => new PageImport(ToRequest(post), post.Article.Story, post.CountMissingMedia()))
            .ToList();
        var results = await pages.AddMissingAsync(requests, isDryRun, cancellation);
        if (!isDryRun)
            await placer.RememberAsync(posts.Where((_, at) => results[at].Ok), cancellation);
        var known = new List<(string Title, string Url)>();
        foreach (var (post, result) in posts.Zip(results))
            if (!result.Ok)
                tally.Notes.Add(new(ImportNote.Lost, post.Article.Headline, ImportNote.Reject(result.Problem)));
            else if (post.MissingMedia < post.Place?.MissingMedia)
            {
                tally.Skipped++;
                tally.NoteLateMedia(post);
            }
            // In a dry run, a known page has not moved to its new key yet.
            else if (!result.Value.IsAdded || isDryRun && post.Place is { IsKnown: true })
                known.Add((post.Article.Headline, result.Value.Url));
            else
            {
                tally.Added++;
                tally.Notes.AddRange(
                    result
                        .Value.Changes.Select(ImportNote.Adjust)
                        .Prepend(post.Place?.DescribeMove())
                        .OfType<Finding>()
                        .Select(text => new ImportNote(ImportNote.Changed, post.Article.Headline, text))
                );
            }
        tally.Skipped += known.Count;
        tally.Notes.AddRange(
            known
                .Chunk(PagesPerNote)
                .Select(group => new ImportNote(
                    ImportNote.Skipped,
                    group is [var only] ? only.Title : null,
                    new Finding(
                        "import.knownPages",
                        $"This site has or had a page at {string.Join(", ", group.Select(page => page.Url))}."
                    )
                ))
        );
    }

    /// <summary>
    /// Redirects old URLs to paths of this site. <see cref="OldUrlChecker"/> reports those that fail.
    /// </summary>
    public async Task RedirectAsync(
        IEnumerable<(IReadOnlyList<string> From, string? To)> moves,
        CancellationToken cancellation
    )
    {
        var rules = moves
            .Where(move => move.To is not null)
            .SelectMany(move => move.From.Select(from => new RedirectRequest { From = from, To = move.To }))
            .ToList();
        if (rules.Count > 0)
            await redirects.AddMissingAsync(rules, cancellation);
    }

    private static PageRequest ToRequest(ImportPost post) =>
        new()
        {
            Path = post.Place?.Key ?? post.PagePath,
            Title = post.Article.Headline,
            Body = post.Article.Body + LinkRecordings(post.Article),
            Language = post.Article.Language,
            IsDraft = !post.IsPublic(),
            // A footer has no room for a whole tree. An empty page held a place that the theme filled.
            IsHidden =
                post.PagePath!.Contains('/') || post.Article is { Body: "", Pictures: [], Videos: [], Audio: [] },
            Pictures = post.Article.Pictures,
            FormerUrls = post.Article.FormerUrls,
            MetaTitle = post.Article.MetaTitle,
            MetaDescription = post.Article.MetaDescription,
            CanonicalUrl = post.Article.CanonicalUrl,
            NoIndex = post.Article.NoIndex,
        };

    // A page has no player.
    private static string LinkRecordings(Article page) =>
        string.Concat(
            page.Videos.Select(video => video.Address)
                .Concat(page.Audio.Select(file => file.Address))
                .Select(url => WebUtility.HtmlEncode(url))
                .Where(url => !page.Body.Contains(url, StringComparison.Ordinal))
                .Select(url => $"<p><a href=\"{url}\">{url}</a></p>")
        );

    private static string[] GetNames(ArchiveTerm category) => [.. category.Parents, category.Name];

    /// <summary>The path of the list that a term of a site in this language becomes.</summary>
    public string? GetPath(ArchiveTerm term, string? siteLanguage)
    {
        var main = LanguageTags.ToCanonical(siteLanguage) ?? site.Value.Language;
        // Each edition has lists of its own, and that of the main one may stay empty.
        var language = term
            .Languages.Select(tag => LanguageTags.ToCanonical(tag) ?? main)
            .OrderBy(tag => site.Value.EditionFor(tag)?.Segment != site.Value.EditionFor(main)?.Segment)
            .FirstOrDefault(main);
        return GetKind(term) switch
        {
            ArchiveTermKind.Category => terms.GetSectionPath(GetNames(term), language),
            ArchiveTermKind.Tag => terms.GetTopicPath(term.Name, language),
            _ => terms.GetAuthorPath(term.Name, language),
        };
    }

    /// <summary>The paths of the lists that have an article once it is published.</summary>
    public IEnumerable<string> ListPaths(Article article) =>
        article
            .Section.Select((_, depth) => terms.GetSectionPath([.. article.Section.Take(depth + 1)], article.Language))
            .Concat(article.Topics.Select(name => terms.GetTopicPath(name, article.Language)))
            .Concat(article.Bylines.Select(byline => terms.GetAuthorPath(byline.Name, article.Language)))
            .Append($"/{site.Value.EditionFor(article.Language)?.Segment}/{ReservedPaths.Latest}")
            .OfType<string>();

    private async Task<byte[]?> ReadPhotoAsync(ImportedItem? photo, CancellationToken cancellation) =>
        photo?.Picture is null ? null : await storage.ReadRenditionAsync(photo.Path, cancellation);
}
