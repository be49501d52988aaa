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
        Holds = HeldData.Picture,
    };

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(30);

    /// <summary>Whether it is part of an archive that is being prepared. New uploads go first.</summary>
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

    /// <summary>A conversion that begins, or a failed one that begins again.</summary>
    public static Conversion Begin(string id, ConversionStage stage, DateTimeOffset now) =>
        new(id, stage) { Due = now };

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
        var free = this with { Holder = null, Due = now, Percent = 0 };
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
            ConversionStage.Failed => new(ConversionState.Failed, 0, Fault),
            _ when Holder is not null && Due > now => new(ConversionState.Converting, Percent, null),
            _ => new(ConversionState.Waiting, 0, Fault),
        };
}
