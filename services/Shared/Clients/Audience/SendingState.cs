using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The states of a sending.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SendingState>))]
public enum SendingState
{
    /// <summary>It is under way, or will be when it is due.</summary>
    Active,

    /// <summary>It waits for a person.</summary>
    Paused,

    /// <summary>It has finished. Its counts say how many messages were accepted.</summary>
    Done,

    /// <summary>It was stopped for good before it finished.</summary>
    Cancelled,
}
