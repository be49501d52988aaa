using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Audience.Api;

/// <summary>The duration for which a member gets a tier. Any other field gets 400.</summary>
/// <param name="End">Time at which it ends; by default never.</param>
public sealed record GrantTerms(DateTimeOffset? End = null)
{
    /// <summary>Other fields. They are rejected, since a mistyped end would give access for ever.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
