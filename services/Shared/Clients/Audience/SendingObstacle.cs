using System.Text.Json.Serialization;

namespace Broadsheet.Clients.Audience;

/// <summary>The reasons for which a sending does not go on.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SendingObstacle>))]
public enum SendingObstacle
{
    /// <summary>The relay does not take mail. The sending goes on by itself when it does.</summary>
    RelayDown,

    /// <summary>The relay rejects the mail of every reader. The sending goes on by itself when that ends.</summary>
    RelayRejects,

    /// <summary>Rendering or Storage cannot say which stories are public. The sending resumes when both can.</summary>
    RenderingDown,

    /// <summary>None of its stories is public.</summary>
    NoStories,

    /// <summary>It has not moved for hours, so its news may be stale.</summary>
    Overdue,

    /// <summary>The site was restored from a backup, and the original may have sent it.</summary>
    Restored,
}
