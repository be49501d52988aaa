namespace Broadsheet.Contracts;

/// <summary>An editor's order to convert a recording again.</summary>
public sealed record ReconversionOrder
{
    /// <summary>
    /// The numbers of the tracks to mix, from the recording's <c>source.sounds</c>. If left out, the last choice stays.
    /// </summary>
    public IReadOnlyList<int>? Sounds { get; init; }

    /// <summary>Whether the parts in the recording's <c>source.atRisk</c> may be removed. Off by default.</summary>
    public bool AllowLoss { get; init; }
}
