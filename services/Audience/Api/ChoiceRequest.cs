using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Audience.Api;

/// <summary>A reader's yes or no, as another system has recorded it.</summary>
/// <param name="Email">The address.</param>
/// <param name="Newsletter">Id of the newsletter. Unsubscribing without one ends all.</param>
/// <param name="Time">Time of the choice. Without it, a no counts from now and a yes overrules no opt-out.</param>
internal sealed record ChoiceRequest(string? Email, string? Newsletter = null, DateTimeOffset? Time = null)
{
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; init; }
}
