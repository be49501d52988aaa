using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Chooses the reader and the scrubber of a recording by its first bytes. File names are never trusted.
/// </summary>
internal static class Container
{
    private static readonly Problem Unsupported = new Problem(
        "The file is no video or audio file in a format that the site knows. Export it as MP4 or MP3.",
        StatusCodes.Status415UnsupportedMediaType
    ).WithCode("media.format");

    private static readonly Problem NeedsTranscoder = new(
        "The file is not MP4, WebM or MP3. Export it in one of these formats, or ask your administrator to install "
            + "ffmpeg, which converts other formats.",
        StatusCodes.Status415UnsupportedMediaType
    );

    private static readonly Problem Damaged = new(
        RecordingFaults.Describe(RecordingFault.Damaged),
        StatusCodes.Status422UnprocessableEntity
    );

    /// <summary>The reason to reject a file by its first chunk; null if the rest is worth reading.</summary>
    public static Problem? CheckStart(byte[] first, bool hasTranscoder)
    {
        if (Mp4Reader.Detect(first) || WebmReader.Detect(first) || Mp3Reader.Detect(first))
            return null;
        if (!hasTranscoder)
            return NeedsTranscoder;
        var isKnown =
            Mp4Reader.DetectQuickTime(first)
            || WebmReader.DetectMatroska(first)
            || ForeignContainers.FindResultType(first) is not null;
        return isKnown ? null : Unsupported;
    }

    public static async Task<Result<ContainerFacts>> ReadAsync(
        string id,
        ChunkStream file,
        CancellationToken cancellation
    )
    {
        var first = await file.ReadAtAsync(0, IChunkStore.ChunkBytes, cancellation);
        if (Mp4Reader.Detect(first))
            return await Mp4Reader.ReadAsync(id, file, cancellation);
        if (Mp3Reader.Detect(first))
            return (await Mp3Reader.ReadAsync(id, file, cancellation)).Then<ContainerFacts>(facts => new ContainerFacts(
                facts
            )
            {
                IsStreamable = true,
            });
        if (WebmReader.DetectMatroska(first))
            return WebmReader.Read(id, first, file.Length);
        if (Mp4Reader.DetectQuickTime(first))
            return (await Mp4Reader.ReadAsync(id, file, cancellation)).Then<ContainerFacts>(read =>
                read with
                {
                    IsForeign = true,
                }
            );
        if (ForeignContainers.FindResultType(first) is not { } type)
            return Unsupported;
        if (ForeignContainers.IsCutShort(first, file.Length))
            return Damaged;
        return new ContainerFacts(
            new()
            {
                Id = id,
                Type = type,
                Size = file.Length,
            }
        )
        {
            IsForeign = true,
        };
    }

    /// <summary>Blanks the metadata of a file that was read without a problem. It may be repeated.</summary>
    public static async Task<ScrubPlan> ScrubAsync(
        Recording facts,
        ChunkStream file,
        bool allowsLoss,
        CancellationToken cancellation
    )
    {
        var plan = new ScrubPlan(allowsLoss);
        await (
            facts.Type switch
            {
                "audio/mpeg" => Mp3Scrubber.ScrubAsync(file, plan, cancellation),
                "audio/webm" or "video/webm" => WebmScrubber.ScrubAsync(file, plan, cancellation),
                _ => Mp4Scrubber.ScrubAsync(file, plan, cancellation),
            }
        );
        await file.FlushAsync(cancellation);
        return plan;
    }
}
