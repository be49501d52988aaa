using Broadsheet.Commands;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Broadsheet.Ingestion;
using Broadsheet.Site;

var arguments = ServerArguments.Read(args);
if (ToolCommands.FindName(arguments.Words) == "import")
    return await ToolCommands.RunAsync(args);
if (CommandHelp.Answer(arguments, IngestionService.About, "import") is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
        ProcessDefaults
            .CreateBuilder(arguments.Settings)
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
