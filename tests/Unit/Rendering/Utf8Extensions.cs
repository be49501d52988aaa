using System.Text;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Reads written pages as text.</summary>
internal static class Utf8Extensions
{
    public static string AsText(this byte[] page) => Encoding.UTF8.GetString(page);

    public static string GetMain(this byte[] page) =>
        page.AsText().Split(["<main ", "</main>"], StringSplitOptions.None)[1];
}
