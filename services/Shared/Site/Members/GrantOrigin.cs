using System.Text.Json.Serialization;

namespace Broadsheet.Site.Members;

/// <summary>The ways in which a member gets a tier.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<GrantOrigin>))]
public enum GrantOrigin
{
    /// <summary>An administrator has given it in the newsroom.</summary>
    Complimentary,

    /// <summary>Another system has given it through the members API.</summary>
    Api,

    /// <summary>An imported list of members had it.</summary>
    Import,

    /// <summary>The member pays for it with a subscription at Stripe.</summary>
    Stripe,
}
