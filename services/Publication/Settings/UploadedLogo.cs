using Broadsheet.Contracts;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Settings;

/// <summary>An uploaded logo or icon. Readers get it only while the settings name it.</summary>
/// <param name="Id">Id of the picture.</param>
/// <param name="Json">The <see cref="SitePicture"/>.</param>
/// <param name="UploadedAt">Time of the last upload.</param>
/// <param name="IsUsed">Whether a version of the settings names it. It is then kept, for a restore.</param>
internal sealed record UploadedLogo(string Id, string Json, DateTimeOffset UploadedAt, bool IsUsed)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<UploadedLogo, bool> ByIsUsed = new(logo => logo.IsUsed);
    public static readonly DocumentField<UploadedLogo, DateTimeOffset> ByUploadedAt = new(logo => logo.UploadedAt);

    public static readonly DocumentSchema<UploadedLogo> Schema = new("logos", [ByUploadedAt])
    {
        Holds = HeldData.Picture,
    };
}
