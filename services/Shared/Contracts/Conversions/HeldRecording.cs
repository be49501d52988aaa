namespace Broadsheet.Contracts;

/// <summary>A recording of an earlier release that is not converted, because it would lose content.</summary>
/// <param name="Id">Its id in the media library.</param>
/// <param name="AtRisk">The parts that it would lose.</param>
/// <param name="FileName">Its name in the media library.</param>
public sealed record HeldRecording(string Id, IReadOnlyList<Omission> AtRisk, string? FileName = null);
