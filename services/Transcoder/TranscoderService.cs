using Broadsheet.Clients;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Outside;
using Broadsheet.Transcoder.Conversions;
using Broadsheet.Transcoder.Programs;
using MassTransit;

namespace Broadsheet.Transcoder;

/// <summary>
/// Makes recordings playable with ffmpeg. It has no database: it leases one recording at a time from Storage, and
/// returns the results there.
/// </summary>
public sealed class TranscoderService() : SiteModule(ModuleManifest.Find(ServiceOptions.TranscoderName))
{
    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet transcoder: converts uploaded video and audio with ffmpeg.";

    /// <summary>Whether all-in-one should host it: ffmpeg is on the PATH or named in the settings.</summary>
    public static bool IsWanted(IConfiguration configuration) =>
        !string.Equals(configuration["Transcoder:Enabled"], "false", StringComparison.OrdinalIgnoreCase)
        && (configuration["Transcoder:Ffmpeg"] is { Length: > 0 } || FfmpegInstallation.Find(null) is not null);

    /// <exception cref="StartException">ffmpeg or ffprobe is missing.</exception>
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<TranscoderOptions>("Transcoder");
        var installation = FfmpegInstallation.Find(builder.Configuration["Transcoder:Ffmpeg"])
            ?? throw new StartException(
                "ffmpeg and ffprobe were not found. Install them, or give the path of ffmpeg in Transcoder__Ffmpeg."
            );
        builder.AddConversionClient();
        builder.Services.AddSingleton(installation).AddSingleton<FfmpegInspector>().AddSingleton<ClaimRunner>();
        builder.Services.AddSingleton<AbilitiesFile>().AddJob<ConversionWorker>();
        builder.AddOutsideService(
            "ffmpeg",
            "Install ffmpeg 5.1 or later from Debian, or 8 or later from conda-forge, and restart. "
                + "Then run broadsheet media prepare to retry failed conversions.",
            TimeSpan.FromHours(1),
            (services, stopping) => services.GetRequiredService<FfmpegInspector>().FindProblemAsync(stopping)
        );
    }

    // Each process has a queue, because only an idle one can take the work.
    public override void AddConsumers(IBusRegistrationConfigurator bus) => bus.AddConsumerPerProcess<WakeTranscoder>();

    public override void Map(IEndpointRouteBuilder routes) { }
}
