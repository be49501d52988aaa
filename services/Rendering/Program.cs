using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Rendering;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, RenderingService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("rendering")
            .AddSite()
            .RequireServiceToken()
            .AddModules(new RenderingService()),
    app => app.UseDefaults().UseServiceToken().MapModules()
);
