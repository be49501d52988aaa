using System.IO.Compression;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Web;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Holds an uploaded export while it is read. An export has password hashes and commenters' data, so its file loses
/// its name before the first byte is written: the system frees it when it is closed, even by a crash.
/// </summary>
internal static class ExportFile
{
    private const int BufferSize = 128 * 1024;

    /// <summary>The body of a request in a file without a name. The caller disposes it.</summary>
    public static async Task<Result<Stream>> ReceiveAsync(HttpRequest request, string folder, long limit)
    {
        if (request.ContentLength > limit)
            return DescribeExcess(limit);
        var (file, cancellation) = (Create(folder), request.HttpContext.RequestAborted);
        try
        {
            var (buffer, length) = (new byte[BufferSize], 0L);
            // The rest of a body that is too large is read too, or its sender would never see the response.
            while (await request.Body.ReadAsync(buffer, cancellation) is > 0 and var count)
                if ((length += count) <= limit)
                    await file.WriteAsync(buffer.AsMemory(0, count), cancellation);
            if (length > limit)
                return DescribeExcess(limit);
            await file.FlushAsync(cancellation);
            (var whole, file) = (file, null);
            return whole;
        }
        catch (Exception exception) when (LimitedBody.GetAbortStatus(exception) is { } status)
        {
            return new Problem(
                "The upload ended before it was complete. Nothing was imported. Send it again.",
                status
            ).WithCode("incomplete");
        }
        catch (IOException exception) when (!cancellation.IsCancellationRequested)
        {
            return new Problem(
                $"The export could not be held for reading ({exception.Message}). Free some disk space.",
                StatusCodes.Status507InsufficientStorage
            ).WithCode("diskFull");
        }
        finally
        {
            file?.Dispose();
        }
    }

    /// <summary>The start of an upload in a file without a name, which is enough for <see cref="Detect"/>.</summary>
    public static async Task<Result<Stream>> ReceiveStartAsync(
        UploadClient uploads,
        string id,
        string folder,
        long limit,
        CancellationToken cancellation
    )
    {
        var found = await uploads.FindAsync(id, cancellation);
        if (found.Value is not { } upload)
            return found.Problem!;
        if (upload.Size > limit)
            return DescribeExcess(limit);
        var file = Create(folder);
        try
        {
            if (await uploads.CopyAsync(id, Archive.DetectionBytes, file, cancellation) is { } problem)
                return problem;
            (var start, file) = (file, null);
            return start;
        }
        finally
        {
            file?.Dispose();
        }
    }

    /// <summary>Moves a whole upload into its file. That takes longer than a proxy waits for a response.</summary>
    public static async Task<Problem?> CompleteAsync(
        UploadClient uploads,
        string id,
        Stream file,
        CancellationToken cancellation
    )
    {
        file.Position = 0;
        if (await uploads.CopyAsync(id, Recording.MaxBytes, file, cancellation).CatchOutageAsync() is not null)
            return new Problem(
                "The upload could not be read. Nothing was imported. Send the request again.",
                503
            ).WithCode("incomplete");
        file.Position = 0;
#pragma warning disable BS0001 // If this fails, the upload expires.
        _ = await uploads.DeleteAsync(id, cancellation).CatchOutageAsync();
#pragma warning restore BS0001
        return null;
    }

    /// <summary>Whether a file is compressed. The stream is at its start afterwards.</summary>
    public static bool IsGzip(Stream file)
    {
        var start = new byte[2];
        file.Position = 0;
        file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return ExportDetector.IsGzip(start);
    }

    /// <summary>Unpacks gzip into an empty file. The limit in bytes stops a decompression bomb.</summary>
    public static async Task<Problem?> UnpackAsync(
        Stream file,
        Stream target,
        long limit,
        CancellationToken cancellation
    )
    {
        await using var unpacker = new GZipStream(file, CompressionMode.Decompress, leaveOpen: true);
        var buffer = new byte[BufferSize];
        try
        {
            while (await unpacker.ReadAsync(buffer, cancellation) is > 0 and var count)
            {
                if (target.Position + count > limit)
                    return DescribeExcess(limit);
                await target.WriteAsync(buffer.AsMemory(0, count), cancellation);
            }
            return null;
        }
        catch (InvalidDataException)
        {
            return new Problem("The gzip file is damaged. Nothing was imported. Download it again.").WithCode(
                "damagedFile"
            );
        }
    }

    public static Problem DescribeExcess(long limit) =>
        new Problem(
            $"The export is larger than {limit / 1e6:#,0.###} MB. Nothing was imported. Export it in parts, such as "
                + "one for each year, or raise the setting Ingestion:LargestExport.",
            StatusCodes.Status413PayloadTooLarge
        ).WithCode("import.tooLarge", ("megabytes", limit / 1e6));

    /// <summary>The system that wrote a file; null if it is no export. The stream is at its start afterwards.</summary>
    public static ArchiveFormat? Detect(Stream file)
    {
        var start = new byte[Math.Min(file.Length, Archive.DetectionBytes)];
        file.Position = 0;
        var count = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return ExportDetector.Detect(start.AsSpan(0, count));
    }

    /// <summary>An empty file without a name. The caller disposes it.</summary>
    public static FileStream Create(string folder)
    {
        var path = Path.Combine(DataFolder.CreateFolder(folder), $"upload-{Guid.NewGuid():N}.tmp");
        var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        File.Delete(path);
        return file;
    }
}
