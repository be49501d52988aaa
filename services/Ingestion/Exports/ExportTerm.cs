using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>A section, topic or author as a category, tag or user of WordPress.</summary>
/// <param name="Kind">The kind of term.</param>
/// <param name="Id">Its number, see <see cref="ExportIds"/>.</param>
/// <param name="Slug">Its percent-encoded slug, or the login of a user.</param>
/// <param name="Name">Its name as plain text.</param>
internal sealed record ExportTerm(TermKind Kind, int Id, string Slug, string Name)
{
    public ExportTerm? Parent { get; init; }

    public string? Description { get; init; }

    /// <summary>The path of its list in a WordPress with the default bases.</summary>
    public string GetPath() =>
        Kind switch
        {
            TermKind.Section => $"{Parent?.GetPath() ?? "/category/"}{Slug}/",
            TermKind.Topic => $"/tag/{Slug}/",
            _ => $"/author/{Slug}/",
        };
}
