using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>Uploads a large file in parts, and goes on after a broken connection or a restart of the site.</summary>
internal sealed class PartSender(SiteClient site, ProgressLine progress)
{
    private static readonly TimeSpan MaxOutage = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PartTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Returns the id of the upload; null if the site's release takes only whole files.</summary>
    public async Task<string?> SendAsync(FileStream file, CancellationToken cancellation)
    {
        Upload upload;
        try
        {
            upload = Read(await site.PostAsync($"/api/uploads?size={file.Length}", null, cancellation));
        }
        catch (CommandException exception) when (exception.Status == 404)
        {
            return null;
        }
        var (url, part) = ($"/api/uploads/{upload.Id}", new byte[Upload.PartBytes]);
        for (var (advanced, isUnsure) = (TimeProvider.System.GetTimestamp(), false); upload.Offset < upload.Size; )
        {
            progress.Show($"Uploading: {upload.Offset * 100 / upload.Size} %");
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            limit.CancelAfter(PartTimeout);
            try
            {
                var next = await (isUnsure ? site.GetAsync<Upload>(url, limit.Token) : SendPartAsync(limit.Token));
                if (next.Offset > upload.Offset)
                    advanced = TimeProvider.System.GetTimestamp();
                (upload, isUnsure) = (next, false);
            }
            catch (Exception exception) when (MayPass(exception) && !cancellation.IsCancellationRequested)
            {
                if (TimeProvider.System.GetElapsedTime(advanced) > (isUnsure ? MaxOutage : MaxOutage + PartTimeout))
                    throw new CommandException($"The upload has stopped. {exception.Message}");
                isUnsure = true;
                await Task.Delay(Pause, cancellation);
            }
        }
        return upload.Id;

        async Task<Upload> SendPartAsync(CancellationToken limit)
        {
            file.Position = upload.Offset;
            var length = await file.ReadAtLeastAsync(part, part.Length, throwOnEndOfStream: false, limit);
            if (length == 0)
                throw new CommandException($"{file.Name} has changed during the upload.") { Status = 400 };
            using var content = new ByteArrayContent(part, 0, length);
            return Read(await site.PatchAsync($"{url}?offset={upload.Offset}", content, limit));
        }
    }

    private static bool MayPass(Exception exception) =>
        exception
            is OperationCanceledException
                or HttpRequestException
                or CommandException { Status: null or 408 or 409 or 502 or 503 or 504 };

    private static Upload Read(JsonNode json) => json.Deserialize<Upload>(JsonDefaults.Options)!;
}
