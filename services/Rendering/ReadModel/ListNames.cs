using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Site;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Names of the lists that an article is in. A section's list is named by its address (<see cref="SectionAddresses"/>).
/// The others have a prefix with a colon, which no address contains: <c>topic:owls</c>, <c>author:mara-velde</c>, in an
/// edition other than the first <c>topic:fa/…</c>.
/// </summary>
internal static class ListNames
{
    /// <summary>All articles of all editions.</summary>
    public const string All = "";

    private const string CorrectionsPrefix = "corrections:";
    private const string WithdrawnPrefix = "withdrawn:";

    /// <summary>
    /// All lists of an article. A withdrawn one is only among the deletion marks of its feeds, and where its copies'
    /// addresses are looked up. Lists are stored: a change here or in <see cref="Slug"/> needs a new <see
    /// cref="IReadModel.Shape"/>.
    /// </summary>
    public static IReadOnlyList<string> ForArticle(Article article)
    {
        var edition = SectionAddresses.EditionOf(article);
        var lists = new List<string> { Edition(edition) };
        lists.AddRange(SectionAddresses.LevelsInEdition(article));
        lists.AddRange(
            article
                .Topics.SelectMany(topic => Spell(topic, article))
                .Select(topic => Topic(edition, topic))
                .OfType<string>()
        );
        lists.AddRange(
            article
                .Bylines.SelectMany(byline => Spell(byline.Name, article))
                .Select(name => Author(edition, name))
                .OfType<string>()
        );
        if (article.Notes.Count > 0)
            lists.Add(Corrections(edition));
        if (article.Status != ArticleStatus.Published)
            return [.. lists.Select(Withdrawn).Union(article.AlsoAs.Select(MergedCopy))];
        // The releases that stored no section path had none of the built-in lists either.
        if (
            article.SectionPath is null
            && SectionAddresses.ForArticle(article) != ArticleAddress.GetSectionPath(article)
        )
            lists.Add(BeforeReserved(SectionAddresses.LevelsInEdition(article)[0]));
        if (article.Story is { Length: > 0 } story)
            lists.Add(Story(story));
        lists.AddRange(article.AlsoAs.Select(MergedCopy));
        if (article.Pin is not null)
            lists.Add(Pins(edition));
        if (article.Urgency == 1)
            lists.Add(Breaking(edition));
        if (article.Videos.Count > 0)
            lists.Add(TvVideo.List);
        return [All, .. lists.Distinct()];
    }

    /// <summary>The withdrawn articles of a list that has feeds.</summary>
    public static string Withdrawn(string list) => WithdrawnPrefix + list;

    /// <summary>Articles of an outermost section that are older than the built-in page of the same name.</summary>
    public static string BeforeReserved(string section) => "before-reserved:" + section;

    /// <summary>All articles of the edition with this segment.</summary>
    public static string Edition(string edition) => "edition:" + (edition.Length == 0 ? "first" : edition);

    /// <summary>
    /// Articles on a topic, in the edition with this segment; null if the name has no character for a slug.
    /// </summary>
    public static string? Topic(string edition, string name) => BuildName("topic:", edition, name);

    /// <summary>Articles by an author; null if the name has no character for a slug.</summary>
    public static string? Author(string edition, string name) => BuildName("author:", edition, name);

    /// <summary>Articles about the same story, in all editions.</summary>
    public static string Story(string story) => "story:" + story;

    /// <summary>The one article into which another source's copy with this id was merged.</summary>
    public static string MergedCopy(string id) => "copy:" + id;

    /// <summary>Pinned articles of an edition.</summary>
    public static string Pins(string edition) => "pins:" + edition;

    /// <summary>Breaking news of an edition: articles of urgency 1.</summary>
    public static string Breaking(string edition) => "breaking:" + edition;

    /// <summary>Articles of an edition with notes for readers.</summary>
    public static string Corrections(string edition) => CorrectionsPrefix + (edition.Length == 0 ? "first" : edition);

    /// <summary>Whether the list is one of <see cref="Corrections"/>, which has an order of its own.</summary>
    public static bool IsCorrections(string list) => list.StartsWith(CorrectionsPrefix, StringComparison.Ordinal);

    /// <summary>Whether the list belongs to a section.</summary>
    public static bool IsSection(string list) => list != All && !list.Contains(':', StringComparison.Ordinal);

    /// <summary>Whether a home page may show articles of the list.</summary>
    public static bool IsOnHome(string list) =>
        IsSection(list)
        || list.StartsWith("edition:", StringComparison.Ordinal)
        || list.StartsWith("pins:", StringComparison.Ordinal);

    /// <summary>The tag of pages that show the list; null if another tag covers them.</summary>
    public static string? PageTagOf(string list) =>
        list == All
        || list.StartsWith("pins:", StringComparison.Ordinal)
        || list.StartsWith("copy:", StringComparison.Ordinal)
        || list.StartsWith("breaking:", StringComparison.Ordinal)
        || list == TvVideo.List
            ? null
        : list.StartsWith(WithdrawnPrefix, StringComparison.Ordinal) ? PageTagOf(list[WithdrawnPrefix.Length..])
        : list.IndexOf(':', StringComparison.Ordinal) is var colon and > 0
            ? list[..(colon + 1)] + SectionAddresses.Encode(list[(colon + 1)..])
        : PageTags.ForSection(list);

    /// <summary>
    /// Encoded address of a topic's or author's page, for a list named by <see cref="Topic"/> or <see cref="Author"/>.
    /// </summary>
    public static string PathOf(string list)
    {
        var colon = list.IndexOf(':', StringComparison.Ordinal);
        var (folder, name) = (list[..colon] + "s", list[(colon + 1)..]);
        return name.IndexOf('/', StringComparison.Ordinal) is var slash and > 0
            ? $"/{SectionAddresses.Encode(name[..slash])}/{folder}/{SectionAddresses.Encode(name[(slash + 1)..])}"
            : $"/{folder}/{SectionAddresses.Encode(name)}";
    }

    /// <summary>The name of the list's topic or author as the article spells it.</summary>
    public static string? FindDisplayName(string list, Article article)
    {
        var edition = SectionAddresses.EditionOf(article);
        return article.Topics.FirstOrDefault(topic => Spell(topic, article).Any(name => Topic(edition, name) == list))
            ?? article.Bylines.FirstOrDefault(byline => Author(edition, byline.Name) == list)?.Name;
    }

    // The releases that stored no section path had C++ at /topics/c. Their articles keep that URL alive.
    private static string[] Spell(string name, Article article) =>
        article.SectionPath is null ? [name, name.Replace('+', ' ').Replace('#', ' ')] : [name];

    private static string? BuildName(string kind, string edition, string name) =>
        Slug.Create(name) is { Length: > 0 } slug ? kind + (edition.Length == 0 ? "" : edition + "/") + slug : null;
}
