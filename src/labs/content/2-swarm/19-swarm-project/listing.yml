chapter: Put it all together
no-outline:
  visit-the-storefront: ends with a request, not with an object
