using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Urls;

namespace Broadsheet.Storage.Articles;

/// <summary>The rule of <see cref="ArticleCommand.MoveToEdition"/>.</summary>
internal static class EditionMove
{
    /// <summary>
    /// The article at its URL in today's editions; the same object if it is there. Text and dates stay, so readers are
    /// told of no news, and the old URL redirects by the id.
    /// </summary>
    public static StoredArticle Apply(
        StoredArticle current,
        IReadOnlyList<string> languages,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var (before, after) = (current.Article, ArticleAddress.Assign(current.Article, site));
        // The section IT cannot stay at /it beside an Italian edition.
        var isDisplaced =
            before.Section is [var section, ..]
            && languages.Contains(Slug.Create(section), StringComparer.OrdinalIgnoreCase)
            && after.SectionPath != ArticleAddress.GetSectionPath(before);
        if (after.Edition == ArticleAddress.GetEdition(before) && !isDisplaced)
            return current;
        var next = current with { Article = after, Revision = current.Revision + 1 };
        // A new version would announce a withdrawal again. The version that makes it public carries the URL.
        if (!current.IsPublic)
            return next;
        var version = current.NextVersion;
        return next with
        {
            Article = (after with { Version = version }).KeepAsImported(before),
            StoredAt = now,
            Announced = false,
            ContentVersion = current.ContentVersion ?? before.Version,
            // A first version that is replaced before it was announced has reached nobody.
            FirstPublicVersion =
                !current.Announced && current.FirstPublicVersion == before.Version
                    ? version
                    : current.FirstPublicVersion,
            // Webhooks skip this version, unless it also brings one that they have not had.
            RefiledVersion =
                current.Announced || current.RefiledVersion == before.Version ? version : current.RefiledVersion,
            ChangedBy = null,
            ChangeNote = "Moved with a change of the editions",
        };
    }
}
