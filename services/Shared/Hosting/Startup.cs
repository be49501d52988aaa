using System.Text.Json;
using Broadsheet.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting;

/// <summary>
/// Runs a process. Settings, ports and files are checked before anything is created or printed. An operator's mistake
/// ends the process with one sentence on standard error and exit code 1.
/// </summary>
public static class Startup
{
    /// <summary>Builds the process, runs it until it is stopped, and returns its exit code.</summary>
    /// <param name="prepare">Registers the services of the process.</param>
    /// <param name="map">Maps their endpoints.</param>
    /// <param name="meanwhile">
    /// Starts slow initialisation on other threads. Settings and ports have been checked by then; stores are not open
    /// yet.
    /// </param>
    public static int Run(
        Func<WebApplicationBuilder> prepare,
        Action<WebApplication> map,
        Action<WebApplication>? meanwhile = null
    )
    {
        WebApplicationBuilder? builder = null;
        try
        {
            builder = prepare();
            SettingsCheck.Run(builder);
            PortCheck.Run(builder.Configuration);
            var app = builder.Build();
            meanwhile?.Invoke(app);
            SettingsCheck.WarnOfUnknown(app.Services);
            map(app);
            foreach (var check in app.Services.GetServices<StartCheck>())
                check.Run(app.Services);
            app.Lifetime.ApplicationStarted.Register(() => StartFailureFile.Delete(app.Configuration));
            app.Run();
            return Environment.ExitCode;
        }
        catch (Exception exception) when (DescribeFailure(exception, Explanations(builder)) is { } sentence)
        {
            Console.Error.WriteLine(sentence);
            StartFailureFile.Write(builder?.Configuration, sentence);
            return 1;
        }
    }

    /// <summary>
    /// The configured listening addresses, separated by semicolons, or <paramref name="otherwise"/> if there are none.
    /// </summary>
    public static string GetListenUrls(IConfiguration configuration, string otherwise) =>
        PortCheck.GetListenUrls(configuration).ToList() is { Count: > 0 } urls ? string.Join(';', urls) : otherwise;

    /// <summary>
    /// Adds a check that runs before the process starts. It throws a <see cref="StartException"/> if the process cannot
    /// start.
    /// </summary>
    public static void AddStartCheck(this IHostApplicationBuilder builder, Action<IServiceProvider> check) =>
        builder.Services.AddSingleton(new StartCheck(check));

    private static IEnumerable<StartFailureExplanation> Explanations(WebApplicationBuilder? builder) =>
        builder?.Services.Select(service => service.ImplementationInstance).OfType<StartFailureExplanation>() ?? [];

    /// <summary>
    /// Describes an exception whose cause the operator can fix. Returns null for a fault of the program, which needs
    /// its stack trace.
    /// </summary>
    internal static string? DescribeFailure(Exception exception, IEnumerable<StartFailureExplanation> explanations) =>
        exception switch
        {
            // The framework names its file, such as appsettings.json, but not the place.
            InvalidDataException { InnerException.InnerException: JsonException { LineNumber: { } line } } =>
                $"{exception.Message} Line {line + 1} is not valid JSON: check commas, quotes and brackets there.",
            StartException or InvalidDataException => exception.Message,
            OptionsValidationException validation => string.Join(Environment.NewLine, validation.Failures),
            // The message names the file, folder or address.
            IOException or UnauthorizedAccessException => $"Broadsheet cannot start: {exception.Message}",
            AggregateException { InnerExceptions: [var only] } => DescribeFailure(only, explanations),
            InvalidOperationException { Source: "Microsoft.Extensions.Configuration.Binder" } =>
                $"A setting cannot be read: {exception.Message}",
            _ => explanations
                .Select(explanation => explanation.Explain(exception))
                .FirstOrDefault(sentence => sentence is not null),
        };

    private sealed record StartCheck(Action<IServiceProvider> Run);
}
