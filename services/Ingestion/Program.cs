using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion;
using Broadsheet.Site;
using Broadsheet.Tool;

if (args is ["import", ..])
    return await ToolCommands.RunAsync(args);
if (CommandHelp.PrintIfRequested(args, IngestionService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(args)
            .AddDefaults("ingestion")
            .AddSite()
            .RequireServiceToken()
            .AddModules(IngestionService.Modules),
    app =>
    {
        app.UseDefaults().UseServiceToken().UseAuthorization();
        app.MapModules();
    }
);
