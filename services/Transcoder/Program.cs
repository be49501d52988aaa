using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Transcoder;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, TranscoderService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("transcoder")
            .RequireServiceToken()
            .AddModules(new TranscoderService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
