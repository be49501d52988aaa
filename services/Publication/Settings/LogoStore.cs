using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Settings;

/// <summary>Keeps uploaded logos and icons. Those that no version of the settings names go after a week.</summary>
internal sealed class LogoStore(DocumentCollection<UploadedLogo> uploads, TimeProvider time)
{
    private static readonly TimeSpan LifeOfUnused = TimeSpan.FromDays(7);

    public async Task AddAsync(SitePicture picture, CancellationToken cancellation)
    {
        var json = JsonSerializer.Serialize(picture, JsonDefaults.Options);
        await uploads.UpsertAsync(
            picture.Id,
            known => new(picture.Id, json, time.Now(), known?.IsUsed ?? false),
            cancellation
        );
        await uploads.RemoveAsync(
            new DocumentQuery<UploadedLogo>(
                UploadedLogo.ByUploadedAt.LessThan(time.Now() - LifeOfUnused),
                UploadedLogo.ByIsUsed.Is(false)
            ),
            cancellation
        );
    }

    /// <summary>The picture with this id, or null. With <paramref name="keep"/> it is never removed.</summary>
    public async Task<SitePicture?> FindAsync(string id, bool keep, CancellationToken cancellation)
    {
        var upload = keep
            ? await uploads.ChangeAsync(id, known => known.IsUsed ? known : known with { IsUsed = true }, cancellation)
            : await uploads.FindAsync(id, cancellation);
        return upload is null ? null : JsonSerializer.Deserialize<SitePicture>(upload.Json, JsonDefaults.Options);
    }
}
