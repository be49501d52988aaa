namespace Broadsheet.Contracts;

/// <summary>The work that remains on a site's recordings.</summary>
/// <param name="HasTranscoder">Whether the site converts recordings. Without it, only metadata is removed.</param>
/// <param name="Pending">Number of recordings that wait or are being worked on.</param>
/// <param name="Failed">The problems of the first hundred failed conversions, by the ids of their recordings.</param>
public sealed record ConversionReport(bool HasTranscoder, long Pending, IReadOnlyDictionary<string, string> Failed);
