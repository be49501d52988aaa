using System.Text;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Languages;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Themes;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The files that <c>writes.txt</c> uploads. The same words make the same file.</summary>
internal static class WriteFiles
{
    public static HttpContent Create(string kind, string words) =>
        kind switch
        {
            "picture" => new ByteArrayContent(TestPicture.CreateFile(words)),
            "recording" => new ByteArrayContent([.. ReadRecording(), .. Encoding.UTF8.GetBytes(words)]),
            "theme" => new ByteArrayContent(TestTheme.Zip(words)),
            "language" => new ByteArrayContent(File.ReadAllBytes(LanguageUploadTests.Welsh)),
            "font" => new ByteArrayContent(CreateFont()),
            "export" => new StringContent(CreateExport(words)),
            "bytes" => new ByteArrayContent(Encoding.UTF8.GetBytes(words.Replace("\\n", "\n"))),
            _ => new StringContent(words, Encoding.UTF8, kind),
        };

    private static byte[] ReadRecording() =>
        File.ReadAllBytes(Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Recordings/constant.mp3"));

    private static byte[] CreateFont()
    {
        var content = new byte[100];
        "wOF2"u8.CopyTo(content);
        content[11] = (byte)content.Length;
        return content;
    }

    private static string CreateExport(string title)
    {
        var export = new TestExport($"https://{title}.example");
        return export.WordPress(export.Post(1, title));
    }
}
