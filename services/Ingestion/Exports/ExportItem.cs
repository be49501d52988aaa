using Broadsheet.Clients.Comments;

namespace Broadsheet.Ingestion.Exports;

/// <summary>A post, page or attachment of a WXR file. Only <see cref="Content"/> is HTML.</summary>
/// <param name="Id">Its number, see <see cref="ExportIds"/>.</param>
/// <param name="Type">WordPress's post type.</param>
/// <param name="Status">WordPress's post status.</param>
/// <param name="Title">The title.</param>
/// <param name="Published">Time of its first publication.</param>
internal sealed record ExportItem(int Id, string Type, string Status, string Title, DateTimeOffset Published)
{
    public const string Public = "publish";
    public const string Private = "private";
    public const string Draft = "draft";

    public bool IsPublic => Status == Public;

    /// <summary>Its name in the report.</summary>
    public string Label => $"“{Title}” ({Type} {Id})";

    /// <summary>Its URL on this site.</summary>
    public required string Link { get; init; }

    /// <summary>A URL of it that never changes; null if <see cref="Link"/> is one.</summary>
    public string? PermanentLink { get; init; }

    public string Slug { get; init; } = "";

    public string Content { get; init; } = "";

    public string? Excerpt { get; init; }

    public DateTimeOffset? Updated { get; init; }

    public int ParentId { get; init; }

    public int Order { get; init; }

    /// <summary>The file of an attachment.</summary>
    public string? FileUrl { get; init; }

    public IReadOnlyList<ExportTerm> Terms { get; init; } = [];

    /// <summary>Custom fields. Those without a value are not written.</summary>
    public IReadOnlyList<(string Key, string? Value)> Fields { get; init; } = [];

    public ExportedThread Thread { get; init; } = ExportedThread.None;
}
