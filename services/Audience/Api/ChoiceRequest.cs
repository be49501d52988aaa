namespace Broadsheet.Audience.Api;

/// <summary>A reader's consent to a newsletter or an opt-out, as another system has recorded it.</summary>
/// <param name="Email">The reader's e-mail address. It need not be on the list yet.</param>
/// <param name="Newsletter">
/// An id from <c>newsletters</c> in the site's settings. Unsubscribing without one ends all.
/// </param>
/// <param name="Time">Time of the choice. Without it, a no counts from now and a yes overrules no opt-out.</param>
internal sealed record ChoiceRequest(string? Email, string? Newsletter = null, DateTimeOffset? Time = null);
