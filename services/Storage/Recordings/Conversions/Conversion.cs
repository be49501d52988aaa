using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>The work on one recording. Its methods are the rules of that life cycle, as pure functions.</summary>
/// <param name="Id">Id of the recording.</param>
/// <param name="Stage">The next step.</param>
internal sealed record Conversion(string Id, ConversionStage Stage) : ExtensibleRecord, IDocument
{
    public const int MaxAttempts = 3;

    public static readonly DocumentField<Conversion, ConversionStage> ByStage = new(conversion => conversion.Stage);
    public static readonly DocumentField<Conversion, bool> ByBacklog = new(conversion => conversion.IsBacklog);
    public static readonly DocumentField<Conversion, DateTimeOffset> ByDue = new(conversion => conversion.Due);
    public static readonly DocumentField<Conversion, DateTimeOffset?> ByFollowAt = new(one => one.FollowAt);
    public static readonly DocumentField<Conversion, string?> ByUpload = new(conversion => conversion.UploadId);

    public static readonly DocumentSchema<Conversion> Schema = new(
        "conversions",
        [ByStage, ByBacklog, ByDue],
        [ByFollowAt],
        [ByUpload]
    )
    {
        Retry = new(
            time => new(ByStage.In([ConversionStage.Main, ConversionStage.Light]), ByDue.GreaterThan(time)),
            (conversion, now) => conversion with { Due = now }
        ),
        Holds = HeldData.Picture,
    };

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(30);

    /// <summary>Whether it is part of an archive that is being prepared or imported. New uploads go first.</summary>
    public bool IsBacklog { get; init; }

    /// <summary>The upload that brought the file, so that a repeated request still finds the recording.</summary>
    public string? UploadId { get; init; }

    /// <summary>Time from which a Transcoder may claim it. Under a lease, that is the end of the lease.</summary>
    public DateTimeOffset Due { get; init; }

    /// <summary>The name of the last lease; null if its holder has reported an outcome.</summary>
    public string? Holder { get; init; }

    /// <summary>Number of claims in this stage.</summary>
    public int Attempts { get; init; }

    public int Percent { get; init; }

    /// <summary>The reason for the last failure.</summary>
    public RecordingFault? Fault { get; init; }

    /// <summary>Time at which the articles with this recording are to be compared with its files.</summary>
    public DateTimeOffset? FollowAt { get; init; }

    /// <summary>The ability that ffmpeg lacked at the last failure.</summary>
    public string? MissingAbility { get; init; }

    /// <summary>The revision of the files to make. It grows when an editor has the recording converted again.</summary>
    public int FileRevision { get; init; }

    /// <summary>The numbers of the sound tracks that an editor has chosen.</summary>
    public IReadOnlyList<int>? Sounds { get; init; }

    /// <summary>The account of the last conversion that succeeded.</summary>
    public RecordingContents? Contents { get; init; }

    /// <summary>Whether somebody has agreed that an earlier release's file loses more than its location.</summary>
    public bool AllowsLoss { get; init; }

    /// <summary>The parts for whose sake such a file is not converted; null if it is not held.</summary>
    public IReadOnlyList<Omission>? AtRisk { get; init; }

    public static Conversion Begin(string id, ConversionStage stage, DateTimeOffset now) =>
        new(id, stage) { Due = now };

    /// <summary>Begins again with the same choices, and ends any lease.</summary>
    public Conversion Restart(DateTimeOffset now) =>
        this with
        {
            // An upload was scrubbed when it came.
            Stage = UploadId is null ? ConversionStage.Scrub : ConversionStage.Main,
            Due = now,
            Holder = null,
            Attempts = 0,
            Percent = 0,
            Fault = null,
            MissingAbility = null,
            AtRisk = null,
        };

    /// <summary>Begins again if release 0.5 has made the result, which may lack microphones or chapters.</summary>
    public Conversion RepeatUnaccounted(DateTimeOffset now) =>
        Stage == ConversionStage.Done && Contents is null
            ? Restart(now) with
            {
                FileRevision = FileRevision + 1,
            }
            : this;

    /// <summary>Passes a scrubbed file on to the Transcoder, unless it would lose parts without consent.</summary>
    public Conversion EndScrub(IReadOnlyList<Omission> atRisk) =>
        atRisk is [] || AllowsLoss
            ? this with
            {
                Stage = ConversionStage.Main,
            }
            : this with
            {
                Stage = ConversionStage.Done,
                AtRisk = atRisk,
            };

    /// <summary>Gives the lease to a Transcoder if it is free. After too many attempts it fails instead.</summary>
    public Conversion Claim(string holder, DateTimeOffset now)
    {
        if (Stage is not (ConversionStage.Main or ConversionStage.Light) || Due > now)
            return this;
        if (Attempts >= MaxAttempts)
            return this with { Stage = ConversionStage.Failed, Holder = null, Fault = RecordingFault.Interrupted };
        return this with
        {
            Holder = holder,
            Due = now + ConversionClaim.LeaseDuration,
            Attempts = Attempts + 1,
            Percent = 0,
        };
    }

    /// <summary>Extends the lease. One that has expired still counts until another Transcoder takes it.</summary>
    public Conversion Renew(string holder, int percent, DateTimeOffset now) =>
        holder == Holder ? this with { Due = now + ConversionClaim.LeaseDuration, Percent = percent } : this;

    /// <summary>Ends the lease with the outcome of the work.</summary>
    public Conversion Finish(string holder, ConversionOutcome outcome, DateTimeOffset now)
    {
        if (holder != Holder)
            return this;
        var free = this with { Holder = null, Due = now, Percent = 0, MissingAbility = outcome.MissingAbility };
        if (outcome.IsReleased)
            return free with { Attempts = Attempts - 1 };
        if (outcome.Fault is not { } fault)
        {
            var needsLightCopy = Stage == ConversionStage.Main && outcome.NeedsLightCopy;
            return free with
            {
                Stage = needsLightCopy ? ConversionStage.Light : ConversionStage.Done,
                Attempts = 0,
                Fault = null,
                Contents = MergeContents(outcome.Contents),
            };
        }
        // The fault of the file itself would only repeat.
        var isFinal = fault is RecordingFault.Damaged or RecordingFault.Unsupported or RecordingFault.TooLarge;
        return isFinal || Attempts >= MaxAttempts
            ? free with
            {
                Stage = ConversionStage.Failed,
                Fault = fault,
            }
            : free with
            {
                Due = now + RetryPause * Attempts,
                Fault = fault,
            };
    }

    /// <summary>The state for editors; null if they have nothing to wait for.</summary>
    public ConversionStatus? Describe(DateTimeOffset now) =>
        Stage switch
        {
            ConversionStage.Done or ConversionStage.Light => null,
            ConversionStage.Failed => new(ConversionState.Failed, 0, Fault) { MissingAbility = MissingAbility },
            _ when Holder is not null && Due > now => new(ConversionState.Converting, Percent, null),
            _ => new(ConversionState.Waiting, 0, Fault),
        };

    // Once the original is gone, the source is the scrubbed upload, which has no subtitles.
    private RecordingContents? MergeContents(RecordingContents? latest)
    {
        if (latest is null || Contents is null)
            return latest ?? Contents;
        return latest.Subtitles is [] ? latest with { Subtitles = Contents.Subtitles } : latest;
    }
}
