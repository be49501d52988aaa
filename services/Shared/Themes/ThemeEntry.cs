using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>A file in a folder, a zip or the program, before it is read. Its path starts at the theme's root.</summary>
internal sealed record ThemeEntry(string Path, long Length, Func<Stream> Open)
{
    public static readonly string[] Folders = ["templates", "partials", "assets"];

    private static readonly UTF8Encoding StrictUtf8 = new(
        encoderShouldEmitUTF8Identifier: true,
        throwOnInvalidBytes: true
    );

    /// <summary>Whether an operating system or a tool has left it there.</summary>
    public bool IsHidden =>
        Path.Split('/').Any(name => name is ['.', ..] or "__MACOSX" or "Thumbs.db" or "desktop.ini");

    public bool IsInTheme =>
        !IsHidden
        && (Path == ThemeManifest.FileName || Folders.Contains(Path.Split('/')[0], StringComparer.OrdinalIgnoreCase));

    public bool IsLink { get; init; }

    public bool IsText => Path == ThemeManifest.FileName || ThemePaths.IsTemplate(Path);

    public Result<byte[]> Read()
    {
        try
        {
            using var stream = Open();
            var content = new byte[Length];
            stream.ReadExactly(content);
            if (!IsText)
                return content;
            using var reader = new StreamReader(new MemoryStream(content), StrictUtf8);
            return Encoding.UTF8.GetBytes(reader.ReadToEnd().ReplaceLineEndings("\n"));
        }
        catch (DecoderFallbackException)
        {
            return new Problem($"{Path}: save this file as UTF-8.");
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            return new Problem($"{Path}: the file cannot be read. {exception.Message}");
        }
    }
}
