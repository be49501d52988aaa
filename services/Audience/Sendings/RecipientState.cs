using System.Text.Json.Serialization;

namespace Broadsheet.Audience.Sendings;

/// <summary>The states of one reader's message.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RecipientState>))]
internal enum RecipientState
{
    /// <summary>It has certainly not left, and will be tried again.</summary>
    Waiting,

    /// <summary>It is on its way. If its process ends now, it stays so and counts as unknown.</summary>
    Claimed,
    Accepted,
    Refused,
    Unknown,
}
