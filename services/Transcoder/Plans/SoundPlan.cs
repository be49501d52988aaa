using static System.FormattableString;

namespace Broadsheet.Transcoder.Plans;

/// <summary>Chooses the sound tracks of a result, and mixes them so that every channel is heard, and in step.</summary>
internal sealed class SoundPlan
{
    // Viewers notice sound that is 45 ms early (ITU-R BT.1359).
    private const double MaxDropoutSeconds = 0.045;

    // Players ignore the times of packets, so a gap must become silence.
    private const string FillGaps = "aresample=async=1:min_hard_comp=0.04";
    private const string Limiter = "alimiter=level=0";

    // ffmpeg knows where each channel of these belongs in stereo. For other layouts it guesses, or drops channels.
    private static readonly string[] SurroundLayouts = "2.1 3.0 3.1 4.0 4.1 quad 5.0 5.1 6.0 6.1 7.0 7.1".Split(' ');

    /// <param name="probe">The source.</param>
    /// <param name="numbers">The tracks that an editor has chosen; null for the default.</param>
    public SoundPlan(Probe probe, IReadOnlyList<int>? numbers)
    {
        Offered =
        [
            .. probe.Streams.Where(stream => stream is { CodecType: "audio", Channels: > 0, HasKnownCodec: true }),
        ];
        Chosen = numbers is null
            ? ChooseDefault([.. Offered.OrderByDescending(stream => stream.IsDefault)])
            : [.. Offered.Where(stream => numbers.Contains(probe.GetNumber(stream)))];
    }

    /// <summary>The streams from which an editor can choose.</summary>
    public IReadOnlyList<ProbedStream> Offered { get; }

    public IReadOnlyList<ProbedStream> Chosen { get; }

    /// <summary>Whether browsers play the chosen stream rightly as it is.</summary>
    public bool CanCopy =>
        Chosen is [{ CodecName: "aac", Channels: <= 2, Profile: "LC" or "HE-AAC" or "HE-AACv2" } only]
        && only.Dropouts.TotalSeconds <= MaxDropoutSeconds;

    public string Copy() => Invariant($"-map 0:{Chosen[0].Index} -c:a copy");

    public string Encode(int kilobitsPerChannel)
    {
        if (Chosen is [])
            return "";
        var channels = Math.Min(2, Chosen.Sum(stream => stream.Channels));
        var codec = Invariant($"-c:a aac -ac {channels} -ar 48000 -b:a {channels * kilobitsPerChannel}k");
        if (Chosen is [var only])
        {
            var layout = channels == 1 ? "pan=mono|c0=c0" : MixToStereo(only);
            return Invariant($"-map 0:{only.Index} -af {layout},{FillGaps} {codec}");
        }

        var isPair = Chosen.Count == 2 && BeginsWithPair(Chosen);
        var graph = "";
        var labels = "";
        foreach (var (place, stream) in Chosen.Index())
        {
            var layout = isPair ? Invariant($"pan=stereo|c{place}=c0") : MixToStereo(stream);
            // The mixer ignores times, so a track that starts late is padded too.
            graph += Invariant($"[0:{stream.Index}]{layout},{FillGaps}:first_pts=0[s{place}];");
            labels += Invariant($"[s{place}]");
        }
        var mix = Invariant($"amix=inputs={Chosen.Count}:normalize=0,{Limiter}");
        return $"-filter_complex {graph}{labels}{mix}[sound] -map [sound] {codec}";
    }

    // A further track may be talkback, so only an editor adds it. A studio's channels are different: the first two
    // are left and right, and some studios leave those silent and use the next two.
    private static List<ProbedStream> ChooseDefault(List<ProbedStream> streams)
    {
        if (!BeginsWithPair(streams))
            return [.. streams.Take(1)];
        var pairs = streams.TakeWhile(stream => stream.IsStudioChannel).Chunk(2).Where(BeginsWithPair).ToList();
        return [.. pairs.Find(pair => pair.Any(stream => !stream.IsSilent)) ?? pairs[0]];
    }

    private static bool BeginsWithPair(IReadOnlyList<ProbedStream> streams) =>
        streams is [{ IsStudioChannel: true } left, { IsStudioChannel: true } right, ..]
        && left.Language == right.Language;

    private static string MixToStereo(ProbedStream stream)
    {
        // A recorder may call its fourth microphone the bass channel, and a broadcast may turn to surround midway.
        const string Downmix = "aresample=lfe_mix_level=1,aformat=sample_fmts=fltp:channel_layouts=stereo";
        if (stream.ChannelLayout == "stereo")
            return Downmix;
        if (stream.Channels <= 2)
            return Invariant($"pan=stereo|c0=c0|c1=c{stream.Channels - 1}");
        if (SurroundLayouts.Contains(stream.ChannelLayout?.Split('(')[0]))
            return $"{Downmix},{Limiter}";
        // Microphones have no sides. This gain keeps the loudness of voices that speak at once.
        var gain = 1 / Math.Sqrt(stream.Channels);
        var sum = string.Join('+', Enumerable.Range(0, stream.Channels).Select(at => Invariant($"{gain:0.###}*c{at}")));
        return $"aformat=sample_fmts=fltp,pan=stereo|c0={sum}|c1={sum},{Limiter}";
    }
}
