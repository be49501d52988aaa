using System.Text.Json.Nodes;

namespace Broadsheet.Contracts;

/// <summary>A member of an article, other than its text, that two versions have differently.</summary>
public sealed record MemberChange(string Member, JsonNode? From, JsonNode? To);
