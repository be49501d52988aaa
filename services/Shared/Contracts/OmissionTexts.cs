namespace Broadsheet.Contracts;

/// <summary>Explains each <see cref="OmissionKind"/> to an editor.</summary>
internal static class OmissionTexts
{
    public static string Describe(OmissionKind kind) =>
        kind switch
        {
            OmissionKind.LargeAnimation => "The animation is too large, so readers get its first frame. "
                + "Upload it as a video to keep its motion.",
            _ => "The file has content of an unknown kind, which is left out.",
        };
}
