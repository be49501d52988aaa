using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>Tells the real site from a copy of it.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SiteRole>))]
public enum SiteRole
{
    /// <summary>The real site.</summary>
    Original,

    /// <summary>The data comes from another address, and nobody has said why. Nothing is sent.</summary>
    Undecided,

    /// <summary>A copy, such as a staging site. Nothing is sent.</summary>
    Copy,
}
