namespace Broadsheet.Contracts;

/// <summary>A part of an uploaded file that readers do not get.</summary>
/// <param name="Kind">The part, and the reason.</param>
public sealed record Omission(OmissionKind Kind) : ExtensibleRecord
{
    /// <summary>The number of a recording's track among those of its type, from 1; absent for other parts.</summary>
    public int? Track { get; init; }

    /// <summary>The track's language as a BCP 47 tag, if the file states it.</summary>
    public string? Language { get; init; }

    /// <summary>The part, the reason and any remedy in English.</summary>
    public string Description => OmissionTexts.Describe(Kind);
}
