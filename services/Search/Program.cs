using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Search;
using Broadsheet.Site;

if (CommandHelp.PrintIfRequested(args, SearchService.About))
    return 0;
if (CommandHelp.RejectUnknown(args))
    return 2;
if (HealthProbe.RunIfRequested(args) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
    {
        var builder = ProcessDefaults.CreateBuilder(args).AddDefaults("search").AddSite().RequireServiceToken();
        SearchService.Add(builder);
        builder.AddBus(SearchService.Consumers);
        return builder;
    },
    app => SearchService.Map(app.UseDefaults().UseServiceToken())
);
