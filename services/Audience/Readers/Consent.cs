using Broadsheet.Contracts;

namespace Broadsheet.Audience.Readers;

/// <summary>A change of a reader's newsletters, kept as proof.</summary>
/// <param name="Time">Time of the change.</param>
/// <param name="Origin">Its cause.</param>
/// <param name="Newsletters">Ids of all newsletters from then on.</param>
/// <param name="Wording">The words that the reader agreed to; null if there were none.</param>
internal sealed record Consent(
    DateTimeOffset Time,
    ConsentOrigin Origin,
    IReadOnlyList<string> Newsletters,
    string? Wording
) : ExtensibleRecord;
