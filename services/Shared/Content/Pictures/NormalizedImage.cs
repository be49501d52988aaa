using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>The facts about a picture, and its master.</summary>
public sealed record NormalizedImage(Medium Medium, byte[] Master)
{
    internal NormalizedImage Omit(OmissionKind? kind) =>
        kind is null ? this : this with { Medium = Medium with { Omissions = [new(kind.Value)] } };
}
