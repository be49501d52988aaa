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
) : ExtensibleRecord
{
    /// <summary>The cause, if it is one that release 0.4 could not read as <see cref="Origin"/>.</summary>
    public ConsentOrigin? ExactOrigin { get; init; }

    public static Consent Create(DateTimeOffset time, ConsentOrigin origin, string[] newsletters, string? wording) =>
        origin switch
        {
            ConsentOrigin.Api => new(time, ConsentOrigin.Import, newsletters, wording) { ExactOrigin = origin },
            ConsentOrigin.Provider => new(time, ConsentOrigin.Link, newsletters, wording) { ExactOrigin = origin },
            _ => new(time, origin, newsletters, wording),
        };
}
