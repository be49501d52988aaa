namespace Broadsheet.Formats.Archives;

/// <summary>An uploaded file. Its old URLs are those of the file, of its reduced sizes and of its page.</summary>
public sealed record ArchiveAttachment : ArchiveEntry
{
    /// <summary>The absolute URL by which posts refer to it. See <see cref="Archive.ListSources"/>.</summary>
    public required string Url { get; init; }

    /// <summary>Media type by the file's extension, such as <c>image/jpeg</c>; null if it is unknown.</summary>
    public string? Type { get; init; }

    public string? Title { get; init; }

    public string? Caption { get; init; }

    public string? Alt { get; init; }

    public string? Credit { get; init; }

    public DateTimeOffset? Uploaded { get; init; }

    /// <summary>
    /// Whether it was uploaded to a post that is not published, or that this file of the export lacks.
    /// </summary>
    public bool MayBePrivate { get; init; }
}
