using Broadsheet.Contracts;

namespace Broadsheet.Site.Legal;

/// <summary>A reader's acceptance of the terms on the way to a checkout.</summary>
/// <param name="Time">Time at which the site received it.</param>
/// <param name="Wording">The text beside the box that the reader ticked.</param>
/// <param name="Plan">Id of the chosen plan; absent for a donation.</param>
/// <param name="Url">The URL of the terms.</param>
/// <param name="TermsUpdated">Time of the last change of the terms, if they are a static page.</param>
public sealed record TermsConsent(
    DateTimeOffset Time,
    string Wording,
    string? Plan,
    string? Url,
    DateTimeOffset? TermsUpdated
) : ExtensibleRecord
{
    /// <summary>Whether it only repeats an earlier one, as a reader does who comes back from the checkout.</summary>
    public bool Repeats(TermsConsent earlier) =>
        Time - earlier.Time < TimeSpan.FromDays(1)
        && Wording == earlier.Wording
        && Plan == earlier.Plan
        && Url == earlier.Url
        && TermsUpdated == earlier.TermsUpdated;
}
