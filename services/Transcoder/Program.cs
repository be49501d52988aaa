using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Transcoder;

if (CommandHelp.PrintIfRequested(args, TranscoderService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("transcoder")
            .RequireServiceToken()
            .AddModules(new TranscoderService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
