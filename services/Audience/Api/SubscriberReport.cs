using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Api;

/// <summary>An address on the mailing list.</summary>
/// <param name="Id">Names it in URLs. It changes with the address.</param>
/// <param name="Email">The e-mail address; absent if the site keeps only a hash for its opt-out or suppression.</param>
/// <param name="Newsletters">Ids of the newsletters that are sent to it now.</param>
/// <param name="Suppression">The reason for which it gets no mail, whatever its choices.</param>
/// <param name="Choices">The standing yes or no to each newsletter.</param>
internal sealed record SubscriberReport(
    string Id,
    string? Email,
    IReadOnlyList<string> Newsletters,
    Suppression? Suppression,
    IReadOnlyList<Choice> Choices
)
{
    public static SubscriberReport From(Reader reader) =>
        new(reader.Id, reader.Email, reader.ListNewsletters(), reader.Suppression, reader.ListChoices());
}
