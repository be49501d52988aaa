using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The meanings of a value in a list. Of several in one row, the one further down counts.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RowStatus>))]
public enum RowStatus
{
    /// <summary>It says nothing about mail, like the status of a payment.</summary>
    Neutral,
    Subscribed,

    /// <summary>The reader has said neither yes nor no, so nothing is recorded.</summary>
    Unconfirmed,

    /// <summary>The row is left out and reported.</summary>
    Unknown,
    OptedOut,
    Bounced,
    Complained,
    Blocked,
}
