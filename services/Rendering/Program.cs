using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Rendering;
using Broadsheet.Site;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, RenderingService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("rendering")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new RenderingService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
