using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The reasons for which an address gets no mail at all, the weakest first.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Suppression>))]
public enum Suppression
{
    /// <summary>The address does not exist.</summary>
    Bounce,

    /// <summary>The reader has reported a mail as spam.</summary>
    Complaint,

    /// <summary>An administrator has blocked it.</summary>
    Blocked,
}
