using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Followers;

/// <summary>Registration of an <see cref="ArticleFollower"/>.</summary>
public static class FollowerRegistration
{
    /// <summary>Adds a follower as a job, with the client for Storage. Its consumer is added with the others.</summary>
    public static void AddFollower<T>(this IHostApplicationBuilder builder)
        where T : ArticleFollower
    {
        builder.AddServiceClient("storage");
        builder.Services.AddJob<T>();
        if (builder.Services.Any(service => service.ServiceType == typeof(FollowerContext)))
            return;
        builder.Services.AddSingleton<FollowerContext>();
        builder.AddMeasurement("followers", (services, _) =>
        {
            foreach (var job in services.GetServices<Job>().OfType<ArticleFollower>())
                SiteMetrics.FollowerLag.Record(
                    job.Lag?.TotalSeconds ?? 0,
                    KeyValuePair.Create<string, object?>("job.name", job.Schedule.Name)
                );
            return Task.CompletedTask;
        });
    }

    /// <summary>Adds a follower that can rebuild, with a readiness check named <paramref name="name"/>.</summary>
    public static void AddExportSync<T>(this IHostApplicationBuilder builder, string name)
        where T : ExportSync
    {
        builder.AddFollower<T>();
        builder.Services.AddSingleton(services => new RebuildSource(() => services.GetRequiredService<T>().Rebuild));
        builder.AddReadiness(name, (services, _) => Task.FromResult(services.GetRequiredService<T>().NotReadyReason));
    }

    /// <summary>Lets a consumer's queue discard its events unread while the follower has no recipients.</summary>
    public static void SkipWhileUnused<TFollower, TRecipient>(this IEndpointRegistrationConfigurator endpoint)
        where TFollower : RecipientFollower<TRecipient> =>
        endpoint.AddConfigureEndpointCallback(
            (services, queue) =>
            {
                // Otherwise they would be kept in a queue of skipped messages.
                queue.DiscardSkippedMessages();
                var filter = new RecipientFilter<TRecipient>(services.GetRequiredService<TFollower>());
                queue.ConfigureReceive(receive => receive.UseFilter(filter));
            }
        );
}
