using System.Text.Json.Serialization;

namespace Broadsheet.Site.Members;

/// <summary>The ways in which Stripe calculates the tax on memberships.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<TaxMode>))]
public enum TaxMode
{
    /// <summary>Stripe calculates no tax.</summary>
    None,

    /// <summary>The prices include it.</summary>
    Inclusive,

    /// <summary>It is added to the prices.</summary>
    Exclusive,
}
