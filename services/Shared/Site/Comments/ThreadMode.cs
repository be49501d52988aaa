using System.Text.Json.Serialization;

namespace Broadsheet.Site.Comments;

/// <summary>The state of an article’s comments.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ThreadMode>))]
public enum ThreadMode
{
    /// <summary>Readers can write.</summary>
    Open,

    /// <summary>Readers can write, and every comment waits for an editor.</summary>
    PreModerated,

    /// <summary>Readers can only read.</summary>
    Closed,

    /// <summary>Readers see no comment.</summary>
    Hidden,
}
