using Broadsheet.Hosting;
using Broadsheet.Hosting.Settings;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Management;
using Broadsheet.Site;
using Broadsheet.Stores;

namespace Broadsheet.Newsroom.FirstRun;

/// <summary>
/// Prints a one-time link where Newsroom runs, with its settings. It writes to the store, so it needs no API key.
/// </summary>
internal static class LinkCommand
{
    public const string Name = "people";

    public const string Help = """


          people first-link      print the link that creates the first administrator
          people recover EMAIL   print a link with which somebody who is locked out sets a new password
        """;

    private static readonly string[] Subcommands = ["first-link", "recover"];

    /// <summary>Runs a command line that begins with <c>people</c>, and returns the exit code.</summary>
    public static async Task<int> RunAsync(ServerArguments arguments)
    {
        string[] args = [.. arguments.Words.Skip(1)];
        if (args is [var word, ..] && !Subcommands.Contains(word))
            return await FailAsync(ServerArguments.DescribeUnknownCommand(word, Subcommands) + Help);
        if (args is not (["first-link"] or ["recover", _]))
            return await FailAsync("Give one of these commands:" + Help);
        try
        {
            var builder = ProcessDefaults.CreateBuilder(arguments.Settings).AddDefaults("newsroom").AddSite();
            var rejection = await StoreRegistration.FindRejectionAsync(builder.Configuration);
            if (rejection is not null)
                return await FailAsync(rejection);

            new NewsroomService().Add(builder);
            await using var app = builder.Build();
            await using var scope = app.Services.CreateAsyncScope();
            var context = new DefaultHttpContext();
            context.Features.Set(new Actor("command", "Command line", Permissions.Administer, null));
            app.Services.GetRequiredService<IHttpContextAccessor>().HttpContext = context;
            var issuer = scope.ServiceProvider.GetRequiredService<LinkIssuer>();
            var link = await (
                args is [_, var email] ? issuer.IssueRecoveryAsync(Person.DeriveId(email)) : issuer.IssueFirstAsync()
            );
            if (!link.Ok)
                return await FailAsync(link.Problem.Detail);
            Console.WriteLine(link.Value.Url);
            return 0;
        }
        catch (Exception exception) when (exception is StartException or TimeoutException or IOException)
        {
            return await FailAsync("The newsroom's store cannot be opened: " + exception.Message);
        }
    }

    private static async Task<int> FailAsync(string message)
    {
        await Console.Error.WriteLineAsync(message);
        return 2;
    }
}
