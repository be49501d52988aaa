using System.Text.Json.Serialization;

namespace Broadsheet.Site.Members;

/// <summary>The ways in which a member gets a tier.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<GrantOrigin>))]
public enum GrantOrigin
{
    /// <summary>An administrator has given it in the newsroom.</summary>
    Complimentary,
    Api,
    Import,
    Stripe,
}
