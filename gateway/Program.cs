using Broadsheet.Gateway;
using Broadsheet.Gateway.Fast;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Settings;
using Broadsheet.Site;

var arguments = ServerArguments.Read(args);
if (CommandHelp.Answer(arguments, GatewayService.About) is { } exitCode)
    return exitCode;
return Startup.Run(
    () =>
    {
        var builder = ProcessDefaults
            .CreateBuilder(arguments.Settings)
            .AddDefaults("gateway")
            .AddSite()
            .RequireServiceToken();
        builder.UseInlineCompletions();
        GatewayService.Add(builder);
        builder.Services.AddHostedService(services => new MemoryTrimmer(
            services.GetRequiredService<TimeProvider>(),
            bound: 0
        ));
        builder.AddBus(GatewayService.Consumers);
        return builder;
    },
    app => GatewayService.Map(app.UseDefaults())
);
