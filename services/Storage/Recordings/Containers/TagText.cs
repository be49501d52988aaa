using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Tells the tags that people write from those of devices.</summary>
internal static class TagText
{
    // Devices invent names for their positions, so the names to spare are listed and not those to blank.
    private static readonly string[] DescriptiveNames =
        "title subtitle artist author album genre comment description summary synopsis copyright lyrics".Split(' ');

    /// <summary>Whether a tag with a free name describes the recording.</summary>
    public static bool IsDescriptive(string name) =>
        Array.Exists(DescriptiveNames, known => name.StartsWith(known, StringComparison.OrdinalIgnoreCase));

    public static bool HasCoordinates(ReadOnlySpan<byte> tag) => Coordinates.AreIn(ReadAscii(tag));

    /// <summary>The ASCII characters of a text in Latin-1, UTF-8 or UTF-16.</summary>
    public static string ReadAscii(ReadOnlySpan<byte> text) =>
        Encoding.ASCII.GetString([.. text.ToArray().Where(part => part is >= 0x20 and < 0x7F)]);
}
