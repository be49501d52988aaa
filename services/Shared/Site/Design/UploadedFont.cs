namespace Broadsheet.Site.Design;

/// <summary>A font file that the site has.</summary>
/// <param name="Id">A hash of the content, with the extension of its format.</param>
/// <param name="Bytes">Size of the file in bytes.</param>
public sealed record UploadedFont(string Id, int Bytes)
{
    /// <summary>The public URL of a font is its id below this path.</summary>
    public const string Root = "/assets/fonts/";
}
