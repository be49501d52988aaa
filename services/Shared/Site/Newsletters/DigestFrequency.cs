using System.Text.Json.Serialization;

namespace Broadsheet.Site.Newsletters;

/// <summary>The rhythm in which a newsletter sends the new stories by itself.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DigestFrequency>))]
public enum DigestFrequency
{
    /// <summary>It has only what editors send.</summary>
    None,

    /// <summary>Every day, at the newsletter's <c>hour</c>.</summary>
    Daily,

    /// <summary>Once a week, on the newsletter's <c>day</c> and at its <c>hour</c>.</summary>
    Weekly,
}
