namespace Broadsheet.Contracts;

/// <summary>An editor's order to convert a recording again.</summary>
public sealed record ReconversionOrder
{
    /// <summary>The numbers of the sound tracks to mix; null keeps the last choice.</summary>
    public IReadOnlyList<int>? Sounds { get; init; }

    /// <summary>Whether the parts in <see cref="RecordingSource.AtRisk"/> may be removed.</summary>
    public bool AllowLoss { get; init; }
}
