using Broadsheet.Tests.KiotaClient;

using var site = new SiteConnection();
if (args is ["lists"])
    await ListTour.RunAsync(site);
else if (args is ["story"])
    await Story.RunAsync(site);
else
    throw new ArgumentException("Give lists or story.");
