namespace Broadsheet.Rendering.Models;

/// <summary>Another article about the same story.</summary>
internal sealed record CoverageModel
{
    /// <summary>The headline, after the sponsor's label if there is one.</summary>
    public required string Headline { get; init; }

    /// <summary>Its page.</summary>
    public required string Url { get; init; }

    /// <summary>Its source, if that differs.</summary>
    public string? Source { get; init; }

    /// <summary>The time of its first publication.</summary>
    public required TimeModel Published { get; init; }
}
