using System.Text.Json.Serialization;

namespace Broadsheet.Audience.Sendings;

/// <summary>The reasons for which a device does not get a notification that it wants.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SkipReason>))]
internal enum SkipReason
{
    /// <summary>The device has had all its notifications of the day.</summary>
    DailyLimit,

    /// <summary>The device has newer breaking news, which this one would cover.</summary>
    Overtaken,
}
