using System.Text.Json.Serialization;

namespace Broadsheet.Site.Fronts;

/// <summary>A form for the lead of a front on a big day.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FrontShape>))]
public enum FrontShape
{
    /// <summary>The headline runs across the page.</summary>
    Banner,

    /// <summary>The pinned slots right after the lead are grouped below it as links.</summary>
    Package,
}
