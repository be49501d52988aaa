using System.Text.Json.Nodes;

namespace Broadsheet.Contracts;

/// <summary>A field of an article, other than its text, that differs between two versions.</summary>
/// <param name="Member">Name of the field, such as <c>topics</c>.</param>
/// <param name="From">Its JSON value in the first version; absent if it had none.</param>
/// <param name="To">Its JSON value in the second version; absent if it has none.</param>
public sealed record MemberChange(string Member, JsonNode? From, JsonNode? To);
