using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>Further reasons for a sending's state.</summary>
/// <remarks>Release 0.4 could not read them as obstacles.</remarks>
[JsonConverter(typeof(JsonStringEnumConverter<SendingNotice>))]
public enum SendingNotice
{
    /// <summary>It waits until the site's own limit for a minute or a day has room.</summary>
    Throttled,

    /// <summary>Its article or change was taken off the schedule or the site.</summary>
    Unscheduled,

    /// <summary>Its newsletter was removed from the site's settings.</summary>
    NewsletterDeleted,

    /// <summary>Its time has come, but Storage has not confirmed that its article or change is out.</summary>
    AwaitingArticle,

    /// <summary>Another edit has stopped its scheduled change. It goes on if that is scheduled again.</summary>
    ChangeStopped,

    /// <summary>Connections kept breaking at the last moment, so each further attempt may lose a reader.</summary>
    Unconfirmed,
}
