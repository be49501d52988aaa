using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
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
    {
        var builder = ProcessDefaults.CreateBuilder(args).AddDefaults("ingestion").AddSite().RequireServiceToken();
        IngestionService.Add(builder);
        builder.AddBus(IngestionService.Consumers);
        return builder;
    },
    app =>
    {
        app.UseDefaults().UseServiceToken().UseAuthorization();
        IngestionService.Map(app);
    }
);
